import type { Progress } from '@quorate/contract';
import type { Refusal } from './logic/cause.js';
import type { FaultSpan } from '../../history/timeline/faults.js';
import type { Catalogue } from '../../i18n/catalogue.js';
import { list, waysInWords, effectInWords } from '../../i18n/de/phrases.js';
import { events, processChanges, where } from '../events/words.de.js';
import { verdict } from '../../i18n/de/verdict.js';
import { integer, duration } from '../../i18n/notation.js';
import { say, count } from '../../i18n/phrases.js';

const diskFaults = {
  full: 'ist voll',
  failed: 'verweigert das Schreiben',
  stalled: 'antwortet nicht',
};

const refusedChanges: Record<Refusal, string> = {
  'change-in-progress':
    'Eine frühere Änderung ist noch nicht committet. Es ist immer nur eine Änderung möglich.',
  'no-leader':
    'Es gibt keinen Leader, oder er hat noch keinen Eintrag seines eigenen Terms committet.',
  'not-leader':
    'Die Anfrage ging an einen Knoten, der nicht der Leader ist, und die Weiterleitung war ausgeschaltet.',
  'not-bootstrapped': 'Die Anfrage ging an einen Knoten, der zu keinem Cluster gehört.',
  'already-bootstrapped':
    'Der Knoten gehört schon zu einem Cluster. Cluster werden nie zusammengeführt.',
  'transfer-in-progress':
    'Der Leader übergibt gerade die Führung. Senden Sie die Änderung an den nächsten Leader.',
  'transfer-failed':
    'Nur ein anderer Voter, der läuft und aufgeholt hat, kann die Führung übernehmen.',
  'configuration-changed':
    'Die Mitglieder wurden inzwischen geändert. Prüfen Sie sie und versuchen Sie es erneut.',
  'address-in-use': 'Ein anderes Mitglied verwendet diese Adresse.',
  'unknown-member': 'Der Cluster hat kein Mitglied mit dieser ID.',
  'last-voter': 'Der Cluster hätte keinen Voter mehr.',
  'peer-unreachable':
    'Unter dieser Adresse antwortet kein Knoten. Starten Sie den Knoten, oder korrigieren Sie die Adresse.',
  'peer-mismatch': 'Unter dieser Adresse antwortet ein anderer Knoten.',
  'cluster-mismatch':
    'Der Knoten gehört zu einem anderen Cluster. Leeren Sie sein Datenverzeichnis, bevor er zu diesem hinzukommt.',
  removed: 'Die Anfrage ging an einen Knoten, der kein Mitglied mehr ist.',
  'older-member':
    'Ein Mitglied läuft mit einer älteren Version, die diese Änderung nicht unterstützt.',
  'storage-fault': 'Die Anfrage ging an einen Knoten, dessen Datenträger das Schreiben verweigert.',
  overloaded: 'Der Leader ist überlastet. Versuchen Sie es später erneut.',
  deadline:
    'Die Änderung wurde nicht rechtzeitig committet, weil kein Quorum der Voter geantwortet hat.',
};

const missingEntries = ({ id, match, lastContactMs }: Progress): string =>
  `${id} hat sie bis ${integer(match)}` +
  (lastContactMs === null ? '' : ` (letzter Kontakt vor ${duration(lastContactMs)})`);

const entryCount = (number: number): string => count(number, 'Eintrag', 'Einträge');

const wonBy = (it: { winner: string; term: number; before: string | null }): string =>
  it.before === null || it.before === it.winner
    ? `${it.winner} hat Term ${it.term} gewonnen`
    : `${it.winner} hat Term ${it.term} nach ${it.before} gewonnen`;

const formerLeader = (it: { before: string | null }): string => it.before ?? 'dem Leader';

/** ` (von ann)` */
function byOwners(faults: readonly FaultSpan[]): string {
  const owners = new Set(faults.flatMap(({ owner }) => owner ?? []));
  return owners.size === 0 ? '' : ` (von ${list([...owners])})`;
}

const causes: Catalogue['explanations']['causes'] = {
  headline: ({ headline }) => say(verdict.headlines, headline),
  reason: ({ reason }) => say(verdict.reasons, reason),
  tolerates: ({ failures }) => `Der Cluster toleriert ${verdict.voters(failures)}.`,
  'other-faults': ({ faults }) =>
    `${count(faults, 'erzeugte Störung ist', 'erzeugte Störungen sind')} aktiv.`,
  stalled: ({ node, ms }) =>
    `Der Prozess von ${node} war ${duration(ms)} blockiert, länger als ein Election-Timeout.`,
  'log-behind': ({ candidate, refusers, term }) =>
    `${list(refusers)} ${refusers.length === 1 ? 'hat' : 'haben'} ${candidate} in Term ${term} abgelehnt: Dem Log von ${candidate} fehlen Einträge, die vielleicht committet sind. Ein Knoten mit neuerem Log muss gewinnen.`,
  'split-vote': ({ candidates, term }) =>
    `Die Stimmen von Term ${term} verteilten sich auf ${list(candidates)}: Kein Kandidat bekam ein Quorum. Election-Timeouts sind zufällig, deshalb gelingt wahrscheinlich der nächste Versuch.`,
  'terms-rising': ({ from, to, ms }) =>
    `Die Terme ${from} bis ${to} begannen innerhalb von ${duration(ms)}, und kein Kandidat hat gewonnen.`,
  'leader-alive': ({ candidate, refusers }) =>
    `${list(refusers)} ${refusers.length === 1 ? 'hat' : 'haben'} ${candidate} abgelehnt, weil es einen Leader gab.`,

  'no-change': () => 'Im Verlauf dieser Seite gibt es keine Wahl.',
  first: (it) => `${wonBy(it)}: die erste Wahl im Verlauf dieser Seite.`,
  transfer: (it) =>
    `${wonBy(it)}, weil die Führung auf Anfrage von ${formerLeader(it)} übergeben wurde.`,
  asked: (it) => `${wonBy(it)}, weil eine Anfrage die Wahl erzwungen hat.`,
  process: (it) =>
    `${wonBy(it)}, weil der Prozess von ${formerLeader(it)} ${processChanges[it.what]} ${it.what === 'crashed' ? 'ist' : 'wurde'}${it.how === null ? '' : ` (${it.how})`}.`,
  'stepped-down': (it) =>
    `${wonBy(it)}, weil ${it.before ?? 'der Leader'} zurückgetreten ist: ${events.stepDowns[it.reason] ?? it.reason}.`,
  'cut-off': (it) =>
    `${wonBy(it)}, wegen erzeugter Störungen ${where(it.links)}${byOwners(it.faults)}.`,
  'loop-stall': (it) =>
    `${wonBy(it)}, weil der Prozess von ${formerLeader(it)} ${duration(it.ms)} blockiert war.`,
  'connection-closed': (it) =>
    `${wonBy(it)}, weil die Verbindung zu ${formerLeader(it)} aus unbekanntem Grund geschlossen wurde.`,
  silence: (it) =>
    `${wonBy(it)}, weil aus unbekanntem Grund länger als ein Election-Timeout` +
    `${it.electionMs === null ? '' : ` (${it.electionMs[0]} bis ${it.electionMs[1]} ms)`} kein Heartbeat von ${formerLeader(it)} ankam.`,

  'unknown-node': ({ node }) => `Es gibt keinen Knoten ${node}.`,
  'not-behind': ({ node }) =>
    `${node} liegt nicht zurück: Er hat jeden committeten Eintrag angewendet.`,
  'not-a-member': ({ node }) =>
    `${node} ist kein Mitglied dieses Clusters und erhält deshalb keine Einträge.`,
  'leader-missing': ({ node }) => `Es gibt keinen Leader, der ${node} Einträge senden könnte.`,
  'link-faults': ({ node, leader, faults: those }) =>
    `${count(those.length, 'erzeugte Störung', 'erzeugte Störungen')} zwischen ${leader} und ${node}: ${list(those.map(({ effect, ways }) => `${waysInWords(ways)} ${effectInWords(effect)}`))}.`,
  'not-connected': ({ node, leader, error }) =>
    `${leader} hat keine Verbindung zu ${node}${error === '' ? '' : `: ${error}`}.`,
  snapshot: ({ node, leader, transfer }) =>
    `${node} braucht Einträge, die ${leader} nicht mehr im Log hat, und erhält deshalb einen Snapshot` +
    (transfer === null
      ? '.'
      : ` bei Index ${integer(transfer.index)}: ${percent(transfer.receivedBytes, transfer.bytes)} sind empfangen.`),
  conflict: ({ node, leader, next }) =>
    `Das Log von ${node} weicht von dem von ${leader} ab. ${leader} sucht den letzten gemeinsamen Eintrag und ist jetzt bei ${integer(next)}.`,
  'disk-refuses': ({ node, fault }) => `Der Datenträger von ${node} ${diskFaults[fault]}.`,
  'disk-slow': ({ node, unsynced, syncMs }) =>
    `Der Datenträger von ${node} ist langsam: Ein fsync dauert bis zu ${duration(syncMs)}, und ${entryCount(unsynced)} ${unsynced === 1 ? 'wartet' : 'warten'} darauf.`,
  stalls: ({ node, ms }) =>
    `Der Prozess von ${node} ist immer wieder bis zu ${duration(ms)} blockiert.`,
  'just-started': ({ node, ms, missing: lacking }) =>
    `${node} wurde vor ${duration(ms)} gestartet und holt auf: noch ${entryCount(lacking)}.`,
  applying: ({ node, unapplied }) =>
    `${node} hat alle committeten Einträge und muss noch ${entryCount(unapplied)} anwenden.`,
  'catching-up': ({ node, leader, missing: lacking, inflight }) =>
    `${node} ${lacking === 1 ? 'fehlt' : 'fehlen'} ${entryCount(lacking)}; ${leader} sendet sie (${count(inflight, 'Nachricht', 'Nachrichten')} unterwegs).`,

  'nothing-pending': () => 'Kein Schreibvorgang wartet: Alle Einträge des Leaders sind committet.',
  'no-leader-to-commit': ({ index }) =>
    index === null
      ? 'Es gibt keinen Leader. Deshalb wird kein Schreibvorgang angenommen.'
      : `Es gibt keinen Leader mit einem Quorum. Eintrag ${integer(index)} wartet darauf und geht verloren, wenn ihn der nächste Leader nicht hat.`,
  'not-in-log': ({ index, leader, last }) =>
    `Das Log von ${leader} endet bei ${integer(last)}: Eintrag ${integer(index)} wurde nie angenommen, oder er ging mit einem früheren Leader verloren, bevor er committet war.`,
  acknowledgements: ({ index, leader, have, quorum, missing: behind }) =>
    `${have} von ${quorum} nötigen Votern haben Eintrag ${integer(index)}; ${leader} wartet: ${list(behind.map(missingEntries))}.`,
  'leader-disk': ({ index, leader, durable }) =>
    `${leader} hat erst bis ${integer(durable)} auf seinem Datenträger gespeichert. Danach zählt er sich bei Eintrag ${integer(index)} mit.`,
  joint: ({ index }) =>
    `Zwei Konfigurationen sind aktiv: Eintrag ${integer(index)} braucht auch eine Mehrheit der bisherigen Voter.`,
  'older-term': ({ index, leader, term }) =>
    `Ein Quorum hat Eintrag ${integer(index)}, aber ${leader} darf ihn nur zusammen mit einem Eintrag seines eigenen Terms ${term} committen.`,
  'apply-queue': ({ index, node, applied }) =>
    `Er ist committet; ${node} hat bis ${integer(applied)} angewendet und wendet ${integer(index)} bald an.`,
  done: ({ index, applied, heard }) =>
    `Eintrag ${integer(index)} wartet nicht: Er ist committet und auf ${applied.length} von ${heard} antwortenden Knoten angewendet.`,

  refused: ({ code }) => refusedChanges[code],
  'waits-for-change': ({ index, missing: behind }) =>
    `Die Änderung bei Index ${integer(index)} ist noch nicht committet. Es ist immer nur eine Änderung möglich.` +
    (behind.length === 0
      ? ''
      : ` ${list(behind)} ${behind.length === 1 ? 'hat' : 'haben'} sie noch nicht bestätigt.`),
};

const percent = (part: number, whole: number): string =>
  whole === 0 ? '0 %' : `${Math.floor((part / whole) * 100)} %`;

const proofs: Catalogue['explanations']['proofs'] = {
  event: ({ text }) => text,
  process: ({ what, how }) => `Prozess ${processChanges[what]}${how === null ? '' : ` (${how})`}`,
  link: ({ link, problem }) => `keine Verbindung zu dieser Seite (${problem ?? link})`,
  fault: ({ fault: { effect, owner, ways } }) =>
    `erzeugte Störung${owner === null ? '' : ` von ${owner}`}: ${waysInWords(ways)} ${effectInWords(effect)}`,
  progress: ({ progress }) =>
    `${progress.id}: match ${integer(progress.match)}, next ${integer(progress.next)}, ${progress.state}` +
    (progress.lastContactMs === null
      ? ''
      : `, letzter Kontakt vor ${duration(progress.lastContactMs)}`),
};

export const explanations: Catalogue['explanations'] = {
  causes,
  proofs,
  unknown: 'Im Verlauf dieser Seite fand sich keine Erklärung.',
  noExplanation: (subject) => `Für „${subject}“ gibt es keine Erklärung.`,
  evidence: 'Belege',
  more: (number) => `${number} weitere`,
  remedies: 'Empfohlene Aktionen',
  seen: (time) => `Stand von ${time}`,
};
