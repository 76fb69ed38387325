// Texts for published pictures, sound and film.
import type { Words } from '../en/index.ts';

export const media: Words['media'] = {
  kinds: { picture: 'Bild', sound: 'Tonaufnahme', film: 'Film' },
  withdrawn: 'Hier war ein Bild oder eine Aufnahme. Die Datei wurde zurückgezogen.',
  withheld: 'Hier war ein Bild oder eine Aufnahme. Die Datei ist nicht öffentlich.',
  download: 'Herunterladen',
  manage: { agreed: 'Den Beteiligten ihren Widerrufslink geben', nobody: 'Ändern oder zurückziehen' },
  whoWrites: (names) =>
    `Hier schreiben die Chronisten oder, solange es keine gibt, die Verwalter. Fragen Sie ${names}.`,
  notAllowed: 'Die Satzung erlaubt nicht, Bilder, Ton oder Film zu veröffentlichen.',
  seeRule: 'Regel ansehen',
  file: 'Bild, Ton oder Film',
  fileHint:
    'Der Standort, den ein Handy in der Datei vermerkt, wird entfernt. Drohnen und Actionkameras zeichnen oft auch ihre Route auf; sie bleibt im Film. Zeigen Sie nicht, wo Material lagert.',
  photo: 'Foto',
  photoHint: 'Der Standort wird entfernt. Zeigen Sie nicht, wo Material lagert.',
  addPhoto: 'Foto hinzufügen',
  describe: {
    title: 'Beschreibung ändern',
    fields: {
      description: {
        label: 'Was ist zu sehen oder zu hören?',
        hint: 'Für alle, die es nicht sehen oder hören können.',
      },
      consent: {
        label: 'Sind die Personen darin einverstanden?',
        hint: 'Sagen Sie ihnen vorher: Was veröffentlicht ist, kann jeder kopieren, und Kopien lassen sich nicht zurückholen. Sie erhalten einen Link, mit dem die Personen die Datei von dieser Website entfernen können.',
        options: {
          agreed: 'Ja, ich habe es ihnen gesagt, und alle sind einverstanden',
          nobody: 'Niemand ist zu erkennen',
        },
      },
    },
    consequence: 'Die Änderung gilt überall, wo die Datei gezeigt wird.',
    submit: 'Speichern',
  },
  handOver: {
    title: 'Link zum Widerruf',
    agreed: 'Geben Sie diesen Link allen, die zu sehen oder zu hören sind.',
    nobody: 'Sie haben vermerkt, dass niemand zu erkennen ist. Wenn jemand widerspricht, geben Sie diesen Link weiter.',
    how: 'Ein Konto ist nicht nötig. Wer den Link hat, kann die Datei löschen. Veröffentlichen Sie ihn also nicht.',
    forThem: 'Selbst zurückziehen',
  },
  withdraw: {
    title: 'Bewahren Sie diesen Link auf, falls Sie es sich anders überlegen',
    intro: (community) =>
      `${community} darf dieses Bild oder diese Aufnahme veröffentlichen. Sie können das hier jederzeit ohne Begründung widerrufen.`,
    notPublic: (description) => `Die Datei ist zurzeit nicht öffentlich. Ihre Beschreibung lautet: „${description}“`,
    consequence: 'Der Widerruf löscht die Datei endgültig von allen Seiten dieser Website.',
    copies: 'Kopien, die andere schon gemacht haben, lassen sich nicht zurückholen.',
    submit: 'Widerrufen',
    done: 'Die Einwilligung ist widerrufen',
    deleted: (community) =>
      `Die Datei ist gelöscht. ${community} zeigt sie nicht mehr, auch nicht in früheren Ansichten.`,
  },
  recordSentences: {
    MediumAdded: '{actor} hat ein Bild oder eine Aufnahme zum Veröffentlichen hinzugefügt.',
    'MediumDescribed consent=agreed':
      '{actor} hat vermerkt, dass die Personen in einem Bild oder einer Aufnahme mit der Veröffentlichung einverstanden sind.',
    MediumDescribed: '{actor} hat vermerkt, dass in einem Bild oder einer Aufnahme niemand zu erkennen ist.',
    MediumWithdrawn: 'Ein Bild oder eine Aufnahme wurde zurückgezogen.',
    MediaPlaced: '{actor} hat festgelegt, welche Bilder und Aufnahmen eine öffentliche Seite zeigt.',
  },
};
