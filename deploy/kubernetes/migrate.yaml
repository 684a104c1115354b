apiVersion: batch/v1
kind: Job
metadata:
  name: gongzhi-migrate
spec:
  backoffLimit: 3
  template:
    metadata:
      labels: { app.kubernetes.io/name: gongzhi-migrate }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: migrate
          image: gongzhi:local
          command: [gongzhi-server, migrate]
          envFrom:
            - configMapRef: { name: gongzhi }
          resources:
            requests: { cpu: 100m, memory: 128Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets, readOnly: true }
      volumes:
        - { name: secrets, secret: { secretName: gongzhi } }
