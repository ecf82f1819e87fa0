# An application with a session gateway as its sidecar (docs/operate/gateway.md), for the ensemble of kubernetes-ensemble.yaml.
# Requires Kubernetes 1.29 or later. Copy the gateway container and its volume into your own pod.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: zookit-gateway-example
spec:
  selector:
    matchLabels:
      app: zookit-gateway-example
  template:
    metadata:
      labels:
        app: zookit-gateway-example
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: gateway
          image: zookit
          imagePullPolicy: IfNotPresent
          # A sidecar starts before the application and stops after it, so the application can close its session.
          restartPolicy: Always
          command: ["/opt/zookit/bin/zkGateway.sh"]
          args:
            # List the members, not the load-balanced service: the gateway chooses the member.
            - --servers
            - zookit-0.zookit-servers:2181,zookit-1.zookit-servers:2181,zookit-2.zookit-servers:2181
            - --metrics-port
            - "7001"
          env:
            - name: GATEWAY_JVMFLAGS
              value: -Xmx128m
          ports:
            - name: gateway-metrics
              containerPort: 7001
          # There is no readiness probe, because it would take every application pod out of service when the ensemble is down.
          startupProbe:
            httpGet:
              path: /livez
              port: 7001
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /livez
              port: 7001
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests:
              cpu: 100m
              memory: 320Mi
            limits:
              memory: 320Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: gateway-tmp
              mountPath: /tmp
      containers:
        # Replace this shell with your application. To try it: kubectl attach -it deployment/zookit-gateway-example
        - name: application
          image: zookit
          imagePullPolicy: IfNotPresent
          command: ["/opt/zookit/bin/zkCli.sh", "-server", "127.0.0.1:2181"]
          stdin: true
          tty: true
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: ["ALL"]
      volumes:
        - name: gateway-tmp
          emptyDir: {}
