# A pod on the volume of quorate-0, for `quorate restore` and `quorate recover`. docs/operations/deploy.md has the steps.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # The StatefulSet finds the claim by this name. Keep its spec equal to the template there.
  name: data-quorate-0
  labels: { app: quorate }
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 10Gi }
---
apiVersion: v1
kind: Pod
metadata:
  name: quorate-restore
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  enableServiceLinks: false
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: restore
      image: quorate-node:0.20.0
      command: [sleep, '86400']
      env:
        - { name: RAFT_NODE_ID, value: quorate-0 }
        - name: RAFT_INITIAL_MEMBERS
          value: quorate-0=quorate-0.quorate:9000,quorate-1=quorate-1.quorate:9000,quorate-2=quorate-2.quorate:9000
      resources:
        requests: { cpu: 500m, memory: 2Gi }
        limits: { memory: 2Gi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: data, mountPath: /data }
        - { name: backup, mountPath: /tmp }
  volumes:
    - { name: data, persistentVolumeClaim: { claimName: data-quorate-0 } }
    - { name: backup, emptyDir: {} }
