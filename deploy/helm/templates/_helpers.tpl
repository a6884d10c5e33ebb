{{- define "polarj.labels" -}}
{app.kubernetes.io/name: polarj, app.kubernetes.io/instance: {{ quote .Release.Name }}}
{{- end }}

{{/* A pod keeps its name in this domain when its IP address changes. */}}
{{- define "polarj.domain" -}}
{{ .Release.Name }}-hosts.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The topology file without cluster.id. */}}
{{- define "polarj.topology" -}}
port = 3306
{{- $fixed := list "cluster.id" "port" "proxy" "proxy.port" "mysql.host" "ctrl.http.host" "security.directory" }}
{{- range $key, $value := .Values.settings }}
{{- if has (lower $key) $fixed }}
{{- fail (printf "the chart determines %s; remove it from settings" $key) }}
{{- end }}
{{ $key }} = {{ kindIs "string" $value | ternary $value (toJson $value) | replace "\\" "\\\\" }}
{{- end }}
{{- range until 3 }}

[host {{ $.Release.Name }}-{{ . }}]
id = {{ add1 . }}
address = {{ $.Release.Name }}-{{ . }}.{{ include "polarj.domain" $ }}
bind = 0.0.0.0
roles = polarctrl, storage, database, proxy
{{- end }}
{{ end }}
