// The refusals of src/notices, in German.
export const notices = {
  NoAddressToTest: 'Für den Test fehlt eine Adresse. Geben Sie zuerst Ihre E-Mail-Adresse an.',
  LetterNotTaken:
    'Der Mailserver hat den Brief nicht angenommen. Sagen Sie der Person, die den Dienst betreibt, was er gesagt hat.',
  ReturnedBefore: 'An diese Adresse wird schon nichts mehr gesendet. Sie müssen nichts weiter tun.',
  PostHeldElsewhere:
    'Gerade versendet eine andere Instanz die Nachrichten. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
};
