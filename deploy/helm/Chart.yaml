apiVersion: v2
name: polarj
description: A MySQL-compatible database on three hosts with replicated storage
version: 0.5.0
appVersion: 0.5.0
