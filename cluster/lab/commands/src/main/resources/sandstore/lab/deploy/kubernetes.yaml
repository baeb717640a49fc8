# lab deploy writes this file again each time. It holds secret keys.
# It needs Kubernetes 1.27 or later, for the ordinals of the StatefulSet and the eviction policy.
apiVersion: v1
kind: Namespace
metadata:
  name: "@NAMESPACE@"
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster, namespace: "@NAMESPACE@"}
data:
  sandstore.cluster: |
@CLUSTER_FILE@
---
apiVersion: v1
kind: Secret
metadata: {name: node-keys, namespace: "@NAMESPACE@"}
data:
@NODE_KEYS@
---
apiVersion: v1
kind: Secret
metadata: {name: gateway-keys, namespace: "@NAMESPACE@"}
data:
@GATEWAY_KEYS@
---
# Gives each pod a name, such as node-1.node. A node needs its peers before it can be ready.
apiVersion: v1
kind: Service
metadata: {name: node, namespace: "@NAMESPACE@"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: sandstore-node}
  ports: [{name: grpc, port: @PORT@}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: node, namespace: "@NAMESPACE@"}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # a broken pod must not block the drain of its host
  selector:
    matchLabels: {app: sandstore-node}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: node, namespace: "@NAMESPACE@"}
spec:
  replicas: @NODES@
  serviceName: node
  ordinals: {start: 1}
  podManagementPolicy: Parallel # no node is ready without a majority
  minReadySeconds: 3
  selector:
    matchLabels: {app: sandstore-node}
  template:
    metadata:
      labels: {app: sandstore-node}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: sandstore-node}
      containers:
        - name: node
          image: "@IMAGE@"
          imagePullPolicy: IfNotPresent
          args: [node, /data, --cluster, /etc/sandstore/cluster, --name, $(POD), --managed]
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          ports: [{name: grpc, containerPort: @PORT@}]
          # There is no liveness probe: it would undo pause.
          readinessProbe:
            exec:
              command: [lab, node, /data, ready]
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 2
          resources:
            requests: {cpu: 100m, memory: 320Mi} # measured; see machines.md of the manual
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: cluster, mountPath: /etc/sandstore/cluster, readOnly: true}
            - {name: keys, mountPath: /etc/sandstore/keys, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: cluster, configMap: {name: cluster}}
        - {name: keys, secret: {secretName: node-keys, defaultMode: 288}} # 0440
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: @DISK@}
---
apiVersion: v1
kind: Service
metadata: {name: gateway, namespace: "@NAMESPACE@"}
spec:
  selector: {app: sandstore-gateway}
  ports: [{name: https, port: @GATEWAY_PORT@}]
---
# One replica: a gateway knows retries only from its own memory.
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway, namespace: "@NAMESPACE@"}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: sandstore-gateway}
  template:
    metadata:
      labels: {app: sandstore-gateway}
      annotations: {sandstore/hosts: "@GATEWAY_HOSTS@"} # a change restarts it, with its new certificate
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: gateway
          image: "@IMAGE@"
          imagePullPolicy: IfNotPresent
          args: [gateway, /etc/sandstore/cluster, --bind, 0.0.0.0]
          env: [{name: HOME, value: /tmp}]
          ports: [{name: https, containerPort: @GATEWAY_PORT@}]
          readinessProbe:
            httpGet: {path: /ready, port: https, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: cluster, mountPath: /etc/sandstore/cluster, readOnly: true}
            - {name: keys, mountPath: /etc/sandstore/keys, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: cluster, configMap: {name: cluster}}
        - {name: keys, secret: {secretName: gateway-keys, defaultMode: 288}} # 0440
