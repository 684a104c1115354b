# PostgreSQL, Temporal and the ingress are the city's own: docs/handbook/cluster.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gongzhi
data:
  # Change these three. Until the network of the ingress is named, nobody can sign in.
  GONGZHI_TEMPORAL_ADDRESS: temporal:7233
  GONGZHI_PUBLIC_URL: https://gongzhi.example.cn
  GONGZHI_TRUSTED_PROXIES: ""

  GONGZHI_TEMPORAL_NAMESPACE: gongzhi
  GONGZHI_WORKER_VERSIONS: "yes"
  GONGZHI_LISTEN: 0.0.0.0:8080
  GONGZHI_METRICS_LISTEN: 0.0.0.0:9464
  GONGZHI_BLOB_URL: file:///var/lib/gongzhi
  GONGZHI_CHECKPOINT_DIR: /var/lib/gongzhi-checkpoints
  GONGZHI_DATABASE_URL_FILE: /run/secrets/gongzhi_database_url
  GONGZHI_PAYLOAD_KEY_FILE: /run/secrets/gongzhi_payload_key
  GONGZHI_BALLOT_KEY_FILE: /run/secrets/gongzhi_ballot_key
---
# Not needed where GONGZHI_BLOB_URL names an object store.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: gongzhi-files
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 100Gi }
---
# Never put back from a backup: it is what tells an old copy of the database.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: gongzhi-checkpoints
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 1Gi }
