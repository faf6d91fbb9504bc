import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { eventually, type Host, type RunOptions } from './hosts/host.js';
import { image, installImage } from './hosts/image.js';
import { Network } from './hosts/network.js';
import { Commands, textOf } from './shipped.js';

type Probe = 'startupProbe' | 'livenessProbe' | 'readinessProbe';
type Container = Record<Probe, { httpGet: { path: string; scheme?: string } }> & {
  image: string;
  env: { name: string; value?: string; valueFrom?: { fieldRef: { fieldPath: string } } }[];
  volumeMounts: { name: string; mountPath: string }[];
};
interface Pod {
  securityContext: { runAsUser: number; fsGroup: number };
  containers: [Container];
  volumes: [{ name: string; secret: { defaultMode: number } }];
}

function specOf(kind: string, file = 'kubernetes.yaml'): unknown {
  return parseAllDocuments(textOf(file), { version: '1.1' })
    .map((document) => document.toJS() as { kind: string; spec: unknown })
    .find((each) => each.kind === kind)?.spec;
}

const readme = new Commands('README.md');
const nodePod = (specOf('StatefulSet') as { template: { spec: Pod } }).template.spec;
const restorePod = specOf('Pod', 'kubernetes-restore.yaml') as Pod;
const [container] = nodePod.containers;
const serviceNames = ['', '.default', '.default.svc', '.default.svc.cluster.local'].map(
  (suffix) => `quorate-client${suffix}`,
);

/** As in Kubernetes, `$(NAME)` refers to an earlier variable. */
function optionsOf({ containers, securityContext }: Pod, podName: string): RunOptions {
  const fields: Record<string, string> = {
    'metadata.name': podName,
    'metadata.namespace': 'default',
  };
  const env = { ...image.env };
  for (const { name, value, valueFrom } of containers[0].env) {
    env[name] =
      value?.replaceAll(/\$\((\w+)\)/g, (text, other: string) => env[other] ?? text) ??
      fields[valueFrom!.fieldRef.fieldPath]!;
  }
  return { user: `${securityContext.runAsUser}:${securityContext.fsGroup}`, env };
}

async function startPod(admin: Host, pod: Host): Promise<void> {
  const [{ name, secret }] = nodePod.volumes;
  const { mountPath } = container.volumeMounts.find((mount) => mount.name === name)!;
  const [listFiles] = readme.with('create secret').split('\n');
  for (const file of (await admin.run(`${listFiles}; printf %s "$files"`)).split(',')) {
    admin.copy(file, pod, `${mountPath}/${basename(file)}`);
  }
  const { fsGroup } = nodePod.securityContext;
  await pod.run(`cd ${mountPath}; chgrp ${fsGroup} *; chmod ${secret.defaultMode.toString(8)} *`);
  pod.start(image.entrypoint, optionsOf(nodePod, pod.name));
  await eventually(() => probe(admin, pod, 'startupProbe'));
}

/** The kubelet asks at the pod's IP address, and does not check the certificate. */
function probe(admin: Host, pod: Host, which: Probe): Promise<string> {
  const { scheme = 'HTTP', path } = container[which].httpGet;
  return admin.run(`curl -ksSf ${scheme}://${pod.address}:8000${path}`);
}

it('all pods start and get their names before any of them is ready', () => {
  expect(specOf('StatefulSet')).toMatchObject({ podManagementPolicy: 'Parallel' });
  expect(specOf('Service')).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true });
});

it('the pods name the image of this version', () => {
  const { version } = JSON.parse(textOf('../package.json')) as { version: string };
  for (const { containers } of [nodePod, restorePod]) {
    expect(containers[0].image).toBe(`quorate-node:${version}`);
  }
});

it('the pods form a cluster under each name of the service, take a fourth node, and restore a backup', async () => {
  await using network = new Network();
  const admin = network.add('admin');
  const pods = [0, 1, 2, 3].map((n) =>
    network.add(`quorate-${n}`, `quorate-${n}.quorate`, ...(n === 1 ? serviceNames : [])),
  );
  const [first, fourth] = [pods[0]!, pods[3]!];
  const startThree = () =>
    Promise.all(
      pods.slice(0, 3).map(async (pod) => {
        await startPod(admin, pod);
        await eventually(() => probe(admin, pod, 'readinessProbe'));
      }),
    );
  await Promise.all([admin, ...pods].map(installImage));
  await admin.run(readme.with('--names'));
  await startThree();
  for (const name of serviceNames) await admin.reaches(`https://${name}:8000/health/ready`);

  await admin.run(readme.with('init --add'));
  await startPod(admin, fourth);
  await probe(admin, fourth, 'livenessProbe');
  await expect(probe(admin, fourth, 'readinessProbe')).rejects.toThrow();
  await admin.operate(readme.with('members add'));
  await eventually(() => probe(admin, fourth, 'readinessProbe'));

  await admin.operate('quorate set a saved; quorate snapshot backup.snapshot; quorate set a later');
  await Promise.all(pods.map((pod) => pod.stop()));
  await Promise.all(pods.map((pod) => pod.run('find /data -mindepth 1 -delete')));
  const steps = readme.with('kubernetes-restore.yaml');
  const [, file = '', target = '', command = ''] = /cp (\S+) \S+:(\S+)\n.* -- (.*)/.exec(steps)!;
  const options = optionsOf(restorePod, 'quorate-restore');
  admin.copy(file, first, target);
  await first.run(`chown ${options.user} ${target}`);
  await first.run(command, options);
  await startThree();
  expect(await admin.operate('quorate get a')).toBe('saved');
});
