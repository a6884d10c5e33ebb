/** The differential tester: random queries whose answers must agree across plans and servers. */
package io.polarj.verify.differential;
