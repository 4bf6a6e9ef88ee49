# For clients: any data node takes any write and any query, and here are those that take both.
apiVersion: v1
kind: Service
metadata:
  name: annealdb
  labels: &labels
    app.kubernetes.io/name: annealdb
    app.kubernetes.io/component: data
spec:
  selector: *labels
  ports:
    - {name: http, port: 8086}
---
# The names of the data nodes, and for queries alone: those that are read-only answer here too.
apiVersion: v1
kind: Service
metadata:
  name: annealdb-data
  labels: &labels
    app.kubernetes.io/name: annealdb
    app.kubernetes.io/component: data
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: *labels
  ports:
    - {name: http, port: 8086}
    - {name: gossip, port: 8087}
    - {name: calls, port: 8088}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: annealdb-data
  labels: &labels
    app.kubernetes.io/name: annealdb
    app.kubernetes.io/component: data
spec:
  maxUnavailable: 1
  selector:
    matchLabels: *labels
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: annealdb-data
  labels: &labels
    app.kubernetes.io/name: annealdb
    app.kubernetes.io/component: data
spec:
  serviceName: annealdb-data
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # What is in memory goes into files first.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: *labels
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
      securityContext:
        runAsNonRoot: true
        runAsUser: 8086
        runAsGroup: 8086
        fsGroup: 8086
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: data
          image: annealdb
          args:
            - data
            - --config
            - /etc/annealdb/data.toml
            - --set
            - node.rpc-advertise-address=$(POD_NAME).annealdb-data:8088
            - --set
            - node.http-advertise-address=$(POD_NAME).annealdb-data:8086
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # For commands: kubectl exec annealdb-data-0 -- anneal status
            - name: ANNEAL_META
              value: annealdb-meta-0.annealdb-meta:8091,annealdb-meta-1.annealdb-meta:8091,annealdb-meta-2.annealdb-meta:8091
          ports:
            - {name: http, containerPort: 8086}
            - {name: gossip, containerPort: 8087}
            - {name: calls, containerPort: 8088}
          lifecycle:
            # Services go on to send it new connections for a moment.
            preStop:
              exec: {command: [sleep, "5"]}
          # Starting: nothing answers until the logs are read and, the first time, a meta node has taken it in.
          startupProbe:
            httpGet: {path: /ping, port: http}
            periodSeconds: 5
            failureThreshold: 720
          # Read-only, its disk full or not answering, it lives, and must not be restarted for it,
          livenessProbe:
            httpGet: {path: /ping, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # but is not ready: the service annealdb sends it no writes. Nor is it ready before it has received the
          # hints of what it missed: in an upgrade the next pod, which holds them, waits.
          readinessProbe:
            httpGet: {path: "/health?caught-up=true", port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          resources:
            # Half of the memory is heap.
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: disk, mountPath: /var/lib/annealdb}
            - {name: config, mountPath: /etc/annealdb, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap:
            name: annealdb
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: disk
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
