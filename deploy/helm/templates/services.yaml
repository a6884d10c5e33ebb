apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "polarj.labels" . }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector: {{ include "polarj.labels" . }}
  ports:
    - {name: primary, port: 3306, targetPort: primary}
    - {name: replica, port: 3307, targetPort: replica}
    - {name: proxy, port: 3405, targetPort: proxy}
---
# Pods need each other's addresses to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-hosts
  labels: {{ include "polarj.labels" . }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "polarj.labels" . }}
  ports:
    - {name: admin, port: 3487, targetPort: admin}
