{{- $labels := include "polarj.labels" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{ $labels }}
spec:
  replicas: 3
  serviceName: {{ .Release.Name }}-hosts
  # A pod cannot become ready alone. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        # Pods read their configuration when they start, so a change must restart them.
        checksum/configuration: {{ print (include "polarj.topology" .) .Values.clusterId .Values.service.names | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      affinity:
        podAntiAffinity:
          {{- $term := printf "{topologyKey: %q, labelSelector: {matchLabels: %s}}" .Values.antiAffinity.topologyKey $labels }}
          {{- if .Values.antiAffinity.required }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ $term }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {{ $term }}}
          {{- end }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      priorityClassName: {{ quote .Values.priorityClassName }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 180
      containers:
        - name: polarj
          image: {{ quote .Values.image }}
          # The mounted files are readable by the group, which PolarJ refuses for a private key.
          # No pod starts without its volume, so an empty one means a new or lost host.
          args:
            - sh
            - -ec
            - |
              data=/var/lib/polarj/data
              for file in topology.conf ca.pem host.pem secrets.conf; do
                install -D -m 600 -t $data/security /etc/polarj/$file
              done
              exec polarj up --data $data --topology $data/security/topology.conf --host "$POD_NAME" \
                --replace {{ ternary "--processes" "--no-processes" .Values.processes }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          envFrom: {{ toJson .Values.envFrom }}
          ports:
            - {name: primary, containerPort: 3306}
            - {name: replica, containerPort: 3307}
            - {name: proxy, containerPort: 3405}
            - {name: admin, containerPort: 3487}
          # Holds back updates and evictions until this pod's copies are current. A rebuild can take
          # days, and a restart would not shorten it.
          startupProbe:
            exec:
              command: [polarj, host, wait, --local, --timeout=0, --data=/var/lib/polarj/data]
            # Until cached addresses expire, peers may not reach this pod. minReadySeconds would not
            # hold back evictions, and many Kubernetes releases ignore it for parallel pods.
            initialDelaySeconds: {{ add .Values.dnsCacheSeconds 5 }}
            periodSeconds: 10
            timeoutSeconds: 60
            failureThreshold: 1000000
          # Without a primary all pods fail this probe, and the Service would lose its proxies too.
          readinessProbe:
            exec:
              command: [/opt/polarj/bin/healthcheck]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: {{ add (div .Values.unreadyAfterSeconds 5) 1 }}
          # Independent of the other pods, so that an outage restarts no survivor.
          livenessProbe:
            tcpSocket: {port: replica}
            periodSeconds: 20
            timeoutSeconds: 5
          lifecycle:
            # The Service stops sending new clients before the ports close.
            preStop:
              exec: {command: [sleep, "5"]}
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/polarj}
            - {name: configuration, mountPath: /etc/polarj, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- with .Values.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ .Release.Name }}-topology
                  items:
                    - {key: topology.conf, path: topology.conf}
              - secret:
                  name: {{ .Values.existingSecret | default (print .Release.Name "-identity") | quote }}
                  items:
                    - {key: ca.pem, path: ca.pem}
                    - {key: host.pem, path: host.pem}
                    - {key: secrets.conf, path: secrets.conf}
        - {name: tmp, emptyDir: {}}
        {{- range deepCopy .Values.volumes }}
        {{- /* PolarJ refuses keys with the default mode 0644. 288 is 0440. */}}
        {{- $files := .secret | default .projected }}
        {{- if and $files ($.Values.podSecurityContext).fsGroup (not (hasKey $files "defaultMode")) }}
        {{- $_ := set $files "defaultMode" 288 }}
        {{- end }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.storage.size }}}
