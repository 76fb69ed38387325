// Alarms and incidents.
import type { Words } from '../en/index.ts';

const kinds = {
  hurt: 'Jemand ist verletzt',
  heat: 'Zu heiß',
  leak: 'Etwas läuft aus',
  'break-in': 'Einbruch',
  other: 'Etwas anderes',
  sabotage: 'Sabotage',
};

const afterClosing =
  'Offene Aufgaben bleiben unerledigt, und ein laufender Hilferuf endet. Eine Sicherstellung gilt weiter, bis sie abläuft oder die Verwaltung sie aufhebt.';

export const incidents: Words['incidents'] = {
  title: 'Vorfälle',
  kinds,
  wrong: { ...kinds, other: 'Etwas stimmt nicht' },
  states: { open: 'Offen', closed: 'Abgeschlossen', 'false-alarm': 'Fehlalarm' },
  raise: 'Alarm auslösen',
  raiseHere: 'Hier Alarm auslösen',
  see: 'Zum Vorfall',
  alarm: {
    question: 'Was ist passiert?',
    oneTap: 'Einmal tippen löst den Alarm aus.',
    elsewhere: 'Woanders',
    noPlace: 'Kein Ort gewählt',
    onTheLabel: 'Der Ort auf diesem Schild',
    choosePlace: 'Ort wählen',
    sending: 'Der Alarm wird gesendet …',
    sent: 'Der Alarm wurde gesendet',
    nobodyTold: 'Noch weiß niemand Bescheid',
    waiting:
      'Es gibt keine Verbindung. Rufen Sie selbst jemanden an oder holen Sie Hilfe. Lassen Sie diese Seite offen: Sie sendet den Alarm, sobald es geht.',
    refused: 'Der Alarm wurde nicht angenommen. Rufen Sie selbst jemanden an oder holen Sie Hilfe.',
    signInToSend: 'Anmelden und Alarm senden',
    discard: 'Alarm nicht senden',
    discardAsked: 'Diesen Alarm vom Handy löschen, ohne ihn zu senden?',
    inDanger: 'Ist jemand in Gefahr?',
    membersOnly:
      'Nur Mitglieder können hier Alarm auslösen. Wenn Sie keines sind, sagen Sie sofort einem Mitglied Bescheid.',
    signIn: 'Anmelden, um Alarm auszulösen',
  },
  advice: {
    title: 'Das ist zuerst zu tun',
    emergency: (number) => `Jetzt ${number} anrufen`,
    fire: (number) => `Rauch oder Feuer? ${number} anrufen`,
    usualNumber: (number) =>
      `Die ${number} funktioniert vom Handy aus in den meisten Ländern. Wenn Sie den örtlichen Notruf kennen, wählen Sie diesen.`,
    steps: {
      hurt: 'Bleiben Sie bei der verletzten Person, wenn das sicher ist.',
      heat: 'Halten Sie alle fern. Gehen Sie bei Rauch oder Feuer hinaus und rufen Sie die Feuerwehr.',
      leak: 'Halten Sie alle fern und berühren Sie nicht, was ausläuft.',
      'break-in': 'Gehen Sie nicht allein hinein und lassen Sie alles, wie es ist.',
      other: 'Bringen Sie sich in Sicherheit und halten Sie andere von der Gefahr fern.',
      sabotage: 'Halten Sie andere fern und lassen Sie alles, wie es ist.',
    },
    call: (whom) => `${whom} anrufen`,
    callAnybody: 'Rufen Sie einen Lagerhalter oder Verwalter an oder holen Sie einen.',
  },
  known: {
    title: 'Was wir wissen',
    raised: (name, what) => `${name} hat Alarm ausgelöst: ${what}`,
    reported: (name) => `${name} hat Sabotage gemeldet`,
    late: (when) => `Verspätet gesendet: Getippt wurde am ${when}.`,
    forContacts: (names) => `An ${names}.`,
    forOfficers: 'An alle Lagerhalter und Verwalter.',
    repeats: 'Derselbe Alarm war gerade erst ausgelöst worden.',
    erased: 'Dieser Text wurde gelöscht.',
    text: 'Was sehen Sie?',
    textAndPlace: 'Wo ist es, und was sehen Sie?',
    photo: 'Foto',
    add: 'Zum Vorfall hinzufügen',
  },
  closing: {
    title: 'Ist es vorbei?',
    whoCan: 'Lagerhalter, Verwalter, Wächter und die Kontaktpersonen des Ortes können den Vorfall abschließen.',
  },
  close: {
    title: 'Vorfall abschließen',
    fields: {
      cause: { label: 'Was war die Ursache?' },
      lost: {
        label: 'Welches Material ging verloren?',
        hint: 'Der Bestand ändert sich dadurch nicht. Zählen Sie die Posten oder schreiben Sie sie ab.',
      },
      change: { label: 'Was soll sich ändern?' },
    },
    consequence: `Alle Mitglieder können das lesen, und es bleibt festgehalten. Der nächste Alarm an diesem Ort eröffnet einen neuen Vorfall. ${afterClosing}`,
    submit: 'Vorfall abschließen',
  },
  falseAlarm: {
    title: 'Es war ein Fehlalarm',
    fields: { reason: { label: 'Was ist passiert?', hint: 'Ein paar Worte genügen, etwa „Versehentlich getippt“.' } },
    consequence: `Damit ist der Vorfall abgeschlossen. Er bleibt als Fehlalarm festgehalten. ${afterClosing}`,
    submit: 'Als Fehlalarm abschließen',
  },
  outcome: {
    title: 'Wie es ausging',
    by: (name, when) => `Abgeschlossen von ${name} am ${when}.`,
    cause: 'Ursache',
    lost: 'Verlorenes Material',
    change: 'Was sich ändern soll',
    reason: 'Was passiert ist',
    nothing: 'Dazu wurde nichts festgehalten.',
    stock: 'Um den Verlust auszubuchen, zählen Sie die Posten oder schreiben Sie sie ab:',
  },
  list: {
    heading: (n) => (n === 0 ? 'Keine offenen Vorfälle' : n === 1 ? 'Ein offener Vorfall' : `${n} offene Vorfälle`),
    open: 'Offen',
    closed: 'Abgeschlossen',
    noneClosed: 'Bisher wurde kein Vorfall abgeschlossen.',
    raisedBy: (name, when) => `Gemeldet von ${name} am ${when}.`,
    older: 'Ältere Vorfälle',
    all: 'Alle Vorfälle',
    prepare: 'Vorsorgen',
    howItWorks:
      'Hängen Sie an jedem Ort ein Schild auf. Wer es scannt, sieht fünf Knöpfe und löst mit einem Tippen Alarm aus. Ein Plan sagt, wer alarmiert wird, was zuerst zu tun ist und wen man anruft.',
  },
  plans: {
    title: 'Alarmschilder und Pläne',
    one: 'Alarmschild und Plan',
    all: 'Alle Schilder und Pläne',
    print: 'Schilder drucken',
    printOne: 'Schild drucken',
    number: (number) => `Die Notrufnummer ist ${number}.`,
    noNumber: (usual) => `Es ist keine Notrufnummer festgelegt. Schilder und Alarme zeigen deshalb die ${usual}.`,
    whoCan: 'Lagerhalter und Verwalter können die Nummer und die Pläne ändern.',
    officers: 'Alle Lagerhalter und Verwalter',
    general: 'Allgemeine Sicherheitshinweise',
    nobody: 'Einen Lagerhalter oder Verwalter',
    anywhere: 'Überall sonst',
    anywhereHint: 'Dieses Schild nennt keinen Ort. Seine Alarme gehen an alle Lagerhalter und Verwalter.',
    places: 'Ort anlegen, damit er ein eigenes Schild bekommt',
  },
  label: {
    heading: 'Stimmt etwas nicht? Scannen und Alarm auslösen.',
    code: (name) => `QR-Code, der den Alarm für ${name} öffnet`,
    emergency: (number) => `Jemand verletzt? Zuerst ${number} anrufen.`,
  },
  plan: {
    title: 'Plan bearbeiten',
    fields: {
      firstStep: { label: 'Was zuerst zu tun ist', hint: 'Zum Beispiel: Heizung am roten Schalter draußen abstellen.' },
      call: { label: 'Wen man anruft' },
      phone: { label: 'Telefonnummer', hint: 'Nur Ziffern, etwa +49 30 23125 000.' },
      contacts: {
        label: 'Wer alarmiert wird',
        hint: 'Wenn Sie niemanden ankreuzen, werden alle Lagerhalter und Verwalter alarmiert.',
      },
    },
    consequence: 'Alle Mitglieder können den Plan sehen. Schon gedruckte Schilder funktionieren weiter.',
    submit: 'Plan speichern',
  },
  emergency: {
    title: 'Notrufnummer festlegen',
    fields: {
      number: { label: 'Öffentliche Notrufnummer', hint: 'Die Nummer des Rettungsdienstes, etwa 112 oder 144.' },
    },
    consequence:
      'Sie wird zuerst gezeigt, wenn jemand verletzt ist. Sie steht auch auf den Schildern: Drucken Sie diese nach einer Änderung neu.',
    submit: 'Nummer speichern',
  },
  acts: {
    IncidentOpened: 'Alarm ausgelöst',
    AlarmJoined: 'Alarm ausgelöst',
    IncidentNoteAdded: 'Einen Vorfall ergänzt',
    IncidentClosed: 'Einen Vorfall abgeschlossen',
    AlarmPlanSaved: 'Einen Alarmplan gespeichert',
    EmergencyNumberSet: 'Die Notrufnummer festgelegt',
  },
  recordSentences: {
    'IncidentOpened location': '{by} hat [Alarm](/incidents/{incident}) ausgelöst: {location}.',
    IncidentOpened: '{by} hat [Alarm](/incidents/{incident}) ausgelöst.',
    AlarmJoined: '{by} hat in einem offenen [Vorfall](/incidents/{incident}) einen weiteren Alarm ausgelöst.',
    IncidentNoteAdded: '{by} hat einen [Vorfall](/incidents/{incident}) ergänzt.',
    'IncidentClosed outcome=false-alarm':
      '{by} hat einen [Vorfall](/incidents/{incident}) als Fehlalarm abgeschlossen.',
    IncidentClosed: '{by} hat einen [Vorfall](/incidents/{incident}) abgeschlossen.',
    AlarmPlanSaved: '{by} hat einen [Alarmplan](/incidents/plans?site={site}) gespeichert.',
    EmergencyNumberSet: '{actor} hat {number} als Notrufnummer festgelegt.',
  },
};
