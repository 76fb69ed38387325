// Texts for giving protocols to other communities, and for adopting theirs.
import type { Words } from '../en/index.ts';

export const adoption: Words['adoption'] = {
  title: 'Ein Protokoll übernehmen',
  unnamed: {
    facility: (n) => `Anlage ${n}`,
    external: (n) => `Außenstehende Partei ${n}`,
    carrier: (n) => `Transporteur ${n}`,
  },
  origin: {
    from: (community) => `Nach einem Protokoll von ${community}.`,
    model: 'Nach einem Musterprotokoll von Biolithic.',
    see: (site) => `Das Original auf ${site} lesen`,
  },
  share: {
    link: 'Mit anderen Orten teilen',
    of: (community) => `Ein Protokoll von ${community}`,
    wasInForce: (from, to) => `War in Kraft: ${from} bis ${to}`,
    numbered: 'Manche Parteien tragen Nummern statt Namen. Wer das Protokoll übernimmt, wählt eigene.',
    seeVote: 'Debatte und Abstimmung ansehen',
    effect: 'Was es bewirkt hat',
    noRefusals: 'Es musste noch keinen Versuch von außen ablehnen, an Material zu kommen.',
    deniedOffers: (n, shown) =>
      `Es hat ${shown} ${n === 1 ? 'Verkauf oder Angebot' : 'Verkäufe oder Angebote'} gestoppt.`,
    refused: (n, attempts, m, parties) =>
      `Es hat ${attempts} ${n === 1 ? 'Versuch' : 'Versuche'} von ${parties} ${m === 1 ? 'Partei' : 'Parteien'} abgelehnt, an Material zu kommen.`,
    totalsPrivate: 'Diese Gemeinschaft veröffentlicht keine Summen. Deshalb fehlt hier die Wirkung des Protokolls.',
    makePublic: 'Eine Änderung der Satzung vorschlagen',
    adopt: 'In Ihrem Ort übernehmen',
    how: (page, link) =>
      `Öffnen Sie im Biolithic Ihrer Gemeinschaft „${page}“ und wählen Sie „${link}“. Geben Sie dort diese Adresse oder die Datei an. Dann ordnen Sie die Materialien Ihren eigenen zu, sehen, wen es abgewiesen hätte, und stimmen ab.`,
    address: 'Adresse dieses Protokolls',
    download: 'Datei herunterladen',
  },
  offer: {
    title: 'Eine gute Regel übernehmen',
    hint: 'Beginnen Sie mit dem Protokoll eines anderen Ortes oder mit einem Muster.',
    another: 'Oder das Protokoll eines anderen Ortes übernehmen',
    instead: 'Oder mit einem Muster beginnen:',
  },
  models: { title: 'Mit einem Muster beginnen' },
  start: {
    lead: 'Passen Sie eine Regel, die sich anderswo bewährt hat, für uns an. Sie gilt erst, wenn wir sie beschlossen haben.',
    another: 'Aus einem anderen Ort',
    address: 'Adresse des Protokolls',
    addressHint: 'Öffnen Sie das Protokoll auf der Website des anderen Ortes und kopieren Sie die Adresse der Seite.',
    fetch: 'Protokoll abrufen',
    byFile: 'Ich habe stattdessen die Datei',
    file: 'Protokolldatei',
    read: 'Datei einlesen',
  },
  matching: {
    materials: 'Welche unserer Materialien sind das?',
    wasteCode: (code) => `Abfallschlüssel ${code}`,
    add: (material) => `„${material}“ in unseren Katalog aufnehmen`,
    leaveOut: 'Weglassen',
    parties: 'Wer tritt bei uns an ihre Stelle?',
    partiesHint: 'Das Protokoll nennt diese Parteien des anderen Ortes.',
    noneYet: {
      facility: 'Wir haben noch keine Anlage. Die Verwaltung kann eine eintragen.',
      outsider: 'Wir haben noch keine außenstehende Partei. Die Verwaltung oder ein Lagerhalter kann eine eintragen.',
    },
    act: 'Weiter',
    next: 'Danach sehen Sie unsere Fassung und alles, was weggelassen wurde. Dort können Sie sie noch ändern.',
  },
  adapt: {
    protocol:
      'Passen Sie es an: Öffnen Sie eine Klausel, um Materialien oder Ausnahmen zu ändern, und begründen Sie, warum wir es brauchen.',
    model:
      'Dieses Muster gilt für alle Materialien. Öffnen Sie die Klausel, um nur einige zu wählen oder Ausnahmen zu machen.',
  },
  leftOut: {
    title: 'Nicht übernommen',
    whole: 'Diese Klausel entfällt ganz, weil nichts übrig ist, wofür sie gelten könnte.',
    without: (names) => `In unserer Fassung entfällt: ${names}.`,
    mandate: (protocol) => `die Ausnahme, die vom dortigen Protokoll „${protocol}“ abhängt`,
    expiry: 'Das Original ist befristet. Unsere Fassung gilt unbefristet, wenn Sie unten keinen letzten Tag angeben.',
    there: (clause) => `Im Original steht: ${clause}`,
  },
};
