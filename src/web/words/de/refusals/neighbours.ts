// The refusals of src/neighbours and src/outbound, in German.
export const neighbours = {
  NotAWebAddress: 'Das ist keine Webadresse. Kopieren Sie sie aus der Adresszeile Ihres Browsers.',
  AddressNotPublic:
    'Das ist keine öffentliche HTTPS-Adresse. Prüfen Sie sie. Eine private Adresse kann nur erlauben, wer diesen Dienst betreibt, mit --private-neighbours.',
  SiteNotReached: 'Die andere Website hat nicht geantwortet. Prüfen Sie die Adresse oder versuchen Sie es später.',
  SiteRedirects:
    'Diese Adresse leitet auf eine andere weiter. Öffnen Sie sie im Browser und kopieren Sie die Adresse, bei der Sie ankommen.',
  SiteSentTooMuch: 'Die andere Website hat weit mehr gesendet als erwartet. Prüfen Sie die Adresse.',
  SiteNotUnderstood:
    'Die andere Website hat nicht wie eine Biolithic-Gemeinschaft geantwortet. Prüfen Sie die Adresse. Wenn sie stimmt, versuchen Sie es später.',
  ExampleContactsNobody:
    'Das Beispiel nimmt nie Kontakt zu anderen Websites auf. Probieren Sie das in einer eigenen Gemeinschaft aus.',
  AlreadyNeighbour:
    'Diese Gemeinschaft ist schon ein Nachbar. Wenn sie umgezogen ist, entfernen Sie sie und fügen Sie dann die neue Adresse hinzu.',
  OwnAddress: 'Das ist die Adresse Ihrer eigenen Gemeinschaft. Geben Sie die Adresse einer anderen ein.',
  NoSuchNeighbour: 'Diese Gemeinschaft ist kein Nachbar. Vielleicht wurde sie schon entfernt.',
};
