import type { Catalogue } from '../../i18n/catalogue.js';

export const machines: Catalogue['machines'] = {
  commands: {
    'clock-fast': {
      label: 'Uhr geht 20 % vor',
      name: (node) => `Uhr von ${node} um 20 % zu schnell laufen lassen`,
      effect: (node) =>
        `Die Timeouts von ${node} enden zu früh. Wenn der Leader ausfällt, kandidiert ${node} oft zuerst.`,
    },
    'clock-slow': {
      label: 'Uhr geht 20 % nach',
      name: (node) => `Uhr von ${node} um 20 % zu langsam laufen lassen`,
      effect: (node) =>
        `Die Timeouts von ${node} enden zu spät. Wenn der Leader ausfällt, kandidiert meist ein anderer Knoten zuerst.`,
    },
    'clock-ahead': {
      label: 'Uhr springt eine Stunde vor',
      name: (node) => `Uhr von ${node} um eine Stunde vorstellen`,
      effect: () => 'Der Leader bleibt: Timeouts verwenden eine andere Uhr, die nie springt.',
    },
    'clock-right': {
      label: 'Uhr richtig stellen',
      name: (node) => `Uhr von ${node} richtig stellen`,
      effect: (node) => `Die Uhr von ${node} geht wieder richtig.`,
    },
    'power-cut': {
      label: 'Strom abschalten',
      name: (node) => `Strom von ${node} abschalten`,
      effect: (node) =>
        `${node} fällt aus und kann Daten verlieren, die noch nicht sicher auf seiner Platte sind. Der Cluster verliert nichts, was committet ist.`,
    },
    'torn-write': {
      label: 'Strom beim nächsten Schreiben abschalten',
      name: (node) => `Strom von ${node} beim nächsten Schreiben abschalten`,
      effect: (node) =>
        `${node} fällt aus, während er das nächste Mal in sein Log schreibt. Sind das mehr als 512 Byte, können sie unvollständig sein: Dann entfernt ${node} sie beim nächsten Start.`,
    },
    'lose-disk': {
      label: 'Platte verlieren',
      name: (node) => `Platte von ${node} verlieren`,
      effect: (node) =>
        `${node} startet mit einer leeren Platte neu. Er stimmt erst wieder ab, wenn er das Log vom Leader kopiert hat.`,
    },
  },
  confirm: (name) => `Bestätigen: ${name}`,
};
