apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hotpair-node
spec:
  serviceName: hotpair
  replicas: 2
  # A pod may need the others to become ready, so none must wait for its turn to start.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, so evictions replace the pods instead.
  updateStrategy:
    type: OnDelete
    rollingUpdate: null # removes the default from an existing StatefulSet
  selector:
    matchLabels:
      app: hotpair-node
  template:
    metadata:
      labels:
        app: hotpair-node
        member-of: hotpair
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  member-of: hotpair
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              member-of: hotpair
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A stopping node may write a snapshot.
      terminationGracePeriodSeconds: 120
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
            - node
            - --config=/etc/hotpair/cluster.properties
          env:
            # Tools in the pod inherit this, and may take a quarter of the memory limit. Stay below that.
            - {name: HOTPAIR_JAVA_OPTIONS, value: -Xms512m}
          ports:
            - name: status
              containerPort: 8421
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
            # Holds an update until every DNS cache has the new address. No traffic waits for it.
            initialDelaySeconds: 40
            periodSeconds: 2
            failureThreshold: 2
          # There is no CPU limit, because throttling pauses the whole process.
          resources:
            requests:
              cpu: "2"
              memory: 3Gi
            limits:
              memory: 3Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/hotpair}
            - {name: key, mountPath: /etc/hotpair-key}
            - {name: shm, mountPath: /dev/shm}
            - {name: cache, mountPath: /cache}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap: {name: hotpair}
        - name: key
          secret: {secretName: hotpair-key, defaultMode: 288} # 0440
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 256Mi}
        - name: cache
          emptyDir: {}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests:
            storage: 50Gi
