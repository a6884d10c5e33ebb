apiVersion: v2
name: polarj
description: A MySQL-compatible database on three hosts with replicated storage
version: 0.6.0
appVersion: 0.6.0
