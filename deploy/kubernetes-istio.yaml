# Closes the quorum and election ports of kubernetes-ensemble.yaml in Istio's ambient mesh, whose tunnel bypasses the NetworkPolicy.
# Requires Istio 1.25 or later. Apply it in the ensemble's namespace, once all servers run with the service account zookit.
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata:
  name: zookit-members
spec:
  selector:
    matchLabels:
      app: zookit
  # An ALLOW policy would reopen the ports that your own policies restrict.
  action: DENY
  rules:
    - from:
        - source:
            # Add outside observers and shadows as NAMESPACE/NAME.
            notServiceAccounts: [zookit]
      to:
        - operation:
            ports: ["2888", "3888"]
      # A connection without a mesh identity uses the real port, where the NetworkPolicy decides.
      when:
        - key: source.principal
          values: ["*"]
