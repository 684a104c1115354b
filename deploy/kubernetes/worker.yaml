apiVersion: apps/v1
kind: Deployment
metadata:
  name: gongzhi-worker
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: gongzhi-worker }
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: gongzhi-worker }
    spec:
      terminationGracePeriodSeconds: 70
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: gongzhi-worker }
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: worker
          image: gongzhi:local
          command: [gongzhi-worker]
          envFrom:
            - configMapRef: { name: gongzhi }
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 4Gi } # above the program's soft limit of 1.75 GiB
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          ports:
            - { name: metrics, containerPort: 9464 }
          # The first start after an upgrade may have rolls to seal.
          startupProbe:
            httpGet: { path: /healthz, port: metrics }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /healthz, port: metrics }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            timeoutSeconds: 5
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: checkpoints, mountPath: /var/lib/gongzhi-checkpoints }
      volumes:
        - { name: secrets, secret: { secretName: gongzhi } }
        - { name: tmp, emptyDir: {} }
        - { name: checkpoints, persistentVolumeClaim: { claimName: gongzhi-checkpoints } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gongzhi-worker
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: gongzhi-worker }
