# A daily backup of the nodes in kubernetes.yaml. docs/operations/deploy.md has the steps.
# Nothing here has the label `app: quorate`: it would get requests, and a restore would delete the claim.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    # Space for 22 backups of a full store: those of 14 days, and some that you take in between.
    requests: { storage: 10Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: quorate-backup
spec:
  # The alert QuorateBackupOld expects one each day.
  schedule: '0 3 * * *'
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      # After exit code 5 the backup is saved. A retry would only add another one.
      podFailurePolicy:
        rules:
          - { action: FailJob, onExitCodes: { operator: In, values: [2, 5] } }
      template:
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: quorate-node:0.20.0
              command:
                [
                  quorate,
                  snapshot,
                  /backups,
                  --keep=14,
                  --record,
                  --token-file=/etc/quorate/writer.token,
                ]
              env:
                - { name: QUORATE_URL, value: 'https://quorate-client:8000' }
                - { name: NODE_EXTRA_CA_CERTS, value: /etc/quorate/ca.pem }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
                limits: { memory: 2Gi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backups, mountPath: /backups }
                - { name: secrets, mountPath: /etc/quorate, readOnly: true }
          volumes:
            - { name: secrets, secret: { secretName: quorate-backup, defaultMode: 0440 } }
            - { name: backups, persistentVolumeClaim: { claimName: quorate-backups } }
