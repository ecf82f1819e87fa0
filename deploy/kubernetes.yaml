# One standalone server with a disk of its own: kubectl apply -f deploy/kubernetes.yaml
# More replicas are not an ensemble: each would be a server alone. kubernetes-ensemble.yaml makes one.

# Clients reach the server once it is ready, and by this name: zookit:2181
apiVersion: v1
kind: Service
metadata:
  name: zookit
spec:
  selector:
    app: zookit
  ports:
    - name: client
      port: 2181
      targetPort: client
---
# The StatefulSet's own service: the stable name of the pod.
apiVersion: v1
kind: Service
metadata:
  name: zookit-server
spec:
  clusterIP: None
  selector:
    app: zookit
  ports:
    - name: client
      port: 2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookit
spec:
  serviceName: zookit-server
  replicas: 1
  selector:
    matchLabels:
      app: zookit
  template:
    metadata:
      labels:
        app: zookit
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: zookit
          image: zookit
          imagePullPolicy: IfNotPresent
          env:
            - name: ZOO_DATA_DIR
              value: /data/zookit
            - name: ZOO_DATA_LOG_DIR
              value: /data/zookit
            - name: ZOO_AUTOPURGE_PURGEINTERVAL
              value: "1"
            - name: ZOO_4LW_COMMANDS_WHITELIST
              value: srvr,ruok,isro
            # The port for metrics answers the probes too, also when the server takes no more clients.
            - name: ZOO_CFG_EXTRA
              value: >-
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpPort=7000
            # MB; the memory limit leaves as much again for what Java keeps outside of its heap.
            - name: ZK_SERVER_HEAP
              value: "512"
          ports:
            - name: client
              containerPort: 2181
            - name: metrics
              containerPort: 7000
          # Ready once clients are served: after recovery, not when the port opens.
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          # Covers the time until the port opens. A server that is loading its data is already live.
          startupProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 360
          livenessProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
