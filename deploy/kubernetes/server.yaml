apiVersion: apps/v1
kind: Deployment
metadata:
  name: gongzhi-server
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: gongzhi-server }
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: gongzhi-server }
    spec:
      terminationGracePeriodSeconds: 70
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: gongzhi-server }
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: server
          image: gongzhi:local
          command: [gongzhi-server]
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
            - { name: http, containerPort: 8080 }
            - { name: metrics, containerPort: 9464 }
          # The first start after an upgrade may have rolls to seal.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          # Requests go on arriving until the Service has heard that the pod ends.
          lifecycle:
            preStop:
              exec: { command: [sleep, "10"] }
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            - { name: checkpoints, mountPath: /var/lib/gongzhi-checkpoints }
            - { name: files, mountPath: /var/lib/gongzhi }
      volumes:
        - { name: secrets, secret: { secretName: gongzhi } }
        - { name: tmp, emptyDir: {} }
        - { name: checkpoints, persistentVolumeClaim: { claimName: gongzhi-checkpoints } }
        - { name: files, persistentVolumeClaim: { claimName: gongzhi-files } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gongzhi-server
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: gongzhi-server }
---
apiVersion: v1
kind: Service
metadata:
  name: gongzhi
spec:
  selector: { app.kubernetes.io/name: gongzhi-server }
  ports:
    - { name: http, port: 80, targetPort: http }
