apiVersion: v1
kind: Service
metadata:
  name: hotpair-gateway
spec:
  selector:
    app: hotpair-gateway
  ports:
    - name: orders
      port: 9870
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hotpair-gateway
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: hotpair-gateway
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hotpair-gateway
spec:
  # Run fewer gateways than machines, because an update first starts one more.
  replicas: 2
  selector:
    matchLabels:
      app: hotpair-gateway
  template:
    metadata:
      labels:
        app: hotpair-gateway
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: hotpair-gateway
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: hotpair-gateway
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: hotpair
          image: hotpair:1
          args:
            - gateway
            - --config=/etc/hotpair/gateway.properties
            - --set=hotpair.interface=$(POD_IP)
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
          ports:
            - name: orders
              containerPort: 9870
            - name: status
              containerPort: 9871
          livenessProbe:
            httpGet:
              path: /live
              port: status
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /ready
              port: status
            periodSeconds: 2
            failureThreshold: 2
          # There is no CPU limit, because throttling pauses the whole process.
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: passwords, mountPath: /etc/hotpair-passwords}
            - {name: settings, mountPath: /etc/hotpair}
            - {name: key, mountPath: /etc/hotpair-key}
            - {name: shm, mountPath: /dev/shm}
            - {name: cache, mountPath: /cache}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: passwords
          secret: {secretName: hotpair-passwords, defaultMode: 288} # 0440
        - name: settings
          configMap: {name: hotpair}
        - name: key
          secret: {secretName: hotpair-key, defaultMode: 288} # 0440
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 128Mi}
        - name: cache
          emptyDir: {}
        - name: tmp
          emptyDir: {}
