# An ensemble of three servers, each with a disk of its own: kubectl apply -f deploy/kubernetes-ensemble.yaml
# The image is that of deploy/Containerfile. Names of servers end with the name of the service, so they hold in any namespace.
# In Istio's ambient mesh, the NetworkPolicy below cannot protect the quorum port: also apply kubernetes-istio.yaml.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zookit
---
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
# The host names of the servers. They must resolve before the pods are ready, so that the servers can elect a leader.
apiVersion: v1
kind: Service
metadata:
  name: zookit-servers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: zookit
  ports:
    - name: client
      port: 2181
    - name: quorum
      port: 2888
    - name: election
      port: 3888
---
# Whoever connects to the ports for members can disturb elections, and can join until the ensemble protects data.
# Policies add up, so remove the second rule if your own restrict the other ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zookit
spec:
  podSelector:
    matchLabels:
      app: zookit
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: zookit
      ports:
        - port: 2888
        - port: 3888
    # All other ports are open to everyone. Those in use are also listed singly, because some network plugins ignore endPort.
    - ports:
        - port: 2181
        - port: 7000
        # Istio's ambient mesh tunnels the connections to all ports through this one.
        - port: 15008
        - {port: 1, endPort: 2887}
        - {port: 2889, endPort: 3887}
        - {port: 3889, endPort: 65535}
---
# Two of three have to stay when nodes are emptied.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zookit
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: zookit
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zookit
spec:
  serviceName: zookit-servers
  replicas: 3
  # One after the other would wait for ever: the first is ready only with the second.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: zookit
  template:
    metadata:
      labels:
        app: zookit
    spec:
      # A mesh identifies the servers by this account.
      serviceAccountName: zookit
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: zookit
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: zookit
          image: zookit
          imagePullPolicy: IfNotPresent
          # zookit-0 is server 1.
          command:
            - bash
            - -c
            - ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground
          env:
            - name: ZOO_SERVERS
              value: >-
                server.1=zookit-0.zookit-servers:2888:3888;2181
                server.2=zookit-1.zookit-servers:2888:3888;2181
                server.3=zookit-2.zookit-servers:2888:3888;2181
            - name: ZOO_DATA_LOG_DIR
              value: /data
            - name: ZOO_INIT_LIMIT
              value: "10"
            - name: ZOO_SYNC_LIMIT
              value: "5"
            - name: ZOO_AUTOPURGE_PURGEINTERVAL
              value: "1"
            - name: ZOO_ADMINSERVER_ENABLED
              value: "false"
            # The port for metrics answers the probes too. A new pod waits until DNS no longer returns the previous pod's address.
            - name: ZOO_CFG_EXTRA
              value: >-
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpPort=7000
                electionPortBindRetry=0
            # MB; the memory limit leaves as much again for what Java keeps outside of its heap.
            - name: ZK_SERVER_HEAP
              value: "512"
          ports:
            - name: client
              containerPort: 2181
            - name: quorum
              containerPort: 2888
            - name: election
              containerPort: 3888
            - name: metrics
              containerPort: 7000
          # A pod becomes ready once it serves. It stays ready if the quorum is lost, because clients give up their sessions when a Service refuses them.
          readinessProbe:
            httpGet:
              path: /readyz?exclude=quorum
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
