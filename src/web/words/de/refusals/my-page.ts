// The refusals of src/my-page, in German.
export const myPage = {
  TooManyCalendarAddresses: 'Mehr als zehn Kalenderadressen sind nicht möglich. Widerrufen Sie zuerst eine.',
  NoSuchCalendarAddress:
    'Das ist keine Ihrer aktiven Kalenderadressen. Laden Sie die Seite neu, um den Stand zu sehen.',
};
