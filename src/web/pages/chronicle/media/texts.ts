// Texts for published pictures, sound and film.
import { message } from '#messages';
import { mediaEvents } from './event.texts.ts';

export const media = {
  kinds: { picture: 'Picture', sound: 'Sound recording', film: 'Film' },
  withdrawn: 'A picture or recording was here. It has been withdrawn.',
  withheld: 'A picture or recording was here. It is not public.',
  download: 'Download',
  manage: { agreed: 'Give people their withdrawal link', nobody: 'Change or withdraw' },
  whoWrites: message<{ names: string }>(
    'Chroniclers write here, or stewards while there is no chronicler. Ask {names}.',
  ),
  notAllowed: 'The charter does not allow publishing pictures, sound or film.',
  seeRule: 'See the charter setting',
  file: 'Picture, sound or film',
  fileHint:
    'The location or route that a phone or a drone saves in the file is removed. Do not show where material is stored.',
  photo: 'Photo',
  photoHint: 'Its location is removed. Do not show where material is stored.',
  addPhoto: 'Add a photo',
  describe: {
    title: 'Change the description',
    fields: {
      description: { label: 'What is seen or heard?', hint: 'For people who cannot see or hear it.' },
      consent: {
        label: 'Did the people in it agree?',
        hint: 'Tell them first: anybody can copy what is published, and copies cannot be recalled. You will get a link that lets them withdraw it from this site.',
        options: { agreed: 'Yes, I told them, and they all agreed', nobody: 'Nobody can be recognised' },
      },
    },
    consequence: 'This changes it wherever the file is shown.',
    submit: 'Save',
  },
  handOver: {
    title: 'Withdrawal link',
    agreed: 'Give this link to everybody who is shown or heard.',
    nobody: 'You recorded that nobody can be recognised. If somebody objects, give them this link.',
    how: 'They need no account. Anybody with the link can delete the file, so do not post it in public.',
    forThem: 'Withdraw it yourself',
  },
  withdraw: {
    title: 'Keep this link, in case you change your mind',
    intro: message<{ community: string }>(
      '{community} may publish this picture or recording. You can withdraw it here at any time, without giving a reason.',
    ),
    notPublic: message<{ description: string }>('It is not public at the moment. Its description is: “{description}”'),
    consequence: 'Withdrawing deletes it from every page of this site, for good.',
    copies: 'Copies that others have already made cannot be recalled.',
    submit: 'Withdraw it',
    done: 'It has been withdrawn',
    deleted: message<{ community: string }>('The file is deleted. {community} no longer shows it, even on past pages.'),
  },
  ...mediaEvents,
};
