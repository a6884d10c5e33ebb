{{- $name := .Release.Name }}
{{- $clusterId := .Values.clusterId }}
{{- if .Values.existingSecret }}
{{- $_ := required "existingSecret needs clusterId, as from `openssl rand -hex 8`" $clusterId }}
{{- else }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace (print $name "-identity")).data }}
{{- if not $kept }}
{{- if .Release.IsUpgrade }}
{{- fail (printf "the Secret %s-identity is missing; restore it from `helm get manifest`, or use --dry-run=server for a dry run" $name) }}
{{- end }}
{{- $new := genCA "PolarJ authority" 10950 }}
{{- $kept = dict
      "cluster-id" (randAlphaNum 32 | sha256sum | trunc 16 | b64enc)
      "root-password" (randAlphaNum 24 | b64enc)
      "admin-token" (randAlphaNum 48 | b64enc)
      "ca.pem" (b64enc $new.Cert)
      "ca.key" (b64enc $new.Key) }}
{{- end }}
{{- $clusterId = $clusterId | default (get $kept "cluster-id" | b64dec) }}
{{- $service := print $name "." .Release.Namespace }}
{{- $names := concat .Values.service.names (list "localhost" $name $service (print $service ".svc")
      (print $service ".svc." .Values.clusterDomain) (print "*." (include "polarj.domain" .))) }}
{{- $authority := buildCustomCert (get $kept "ca.pem") (get $kept "ca.key") }}
{{- $host := genSignedCert $name (list "127.0.0.1") $names 3650 $authority }}
# Like the volumes, this Secret outlives `helm uninstall`. Each upgrade renews only host.pem.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-identity
  labels: {{ include "polarj.labels" . }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- pick $kept "root-password" "admin-token" "ca.pem" "ca.key" | toYaml | nindent 2 }}
  cluster-id: {{ b64enc $clusterId }}
  host.pem: {{ print $host.Key $host.Cert | b64enc }}
  secrets.conf: {{ printf "user.root.password = %s\nctrl.http.token = %s\n"
    (get $kept "root-password" | b64dec) (get $kept "admin-token" | b64dec) | b64enc }}
---
{{- end }}
# A Secret, because settings may hold passwords.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-topology
  labels: {{ include "polarj.labels" . }}
data:
  topology.conf: {{ printf "cluster.id = %s\n%s" $clusterId (include "polarj.topology" .) | b64enc }}
