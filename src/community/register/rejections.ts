// Why an import of a register is refused.
import { defineRejections } from '#kernel';

export const registerRejections = defineRejections({
  InvalidRegister: [
    422,
    'the register contains errors, so nothing was imported',
    'It must be a CSV or .xlsx file that lists each person once, with a number and a name. Correct it, or answer the question about it, and upload it again.',
  ],
  EmptyRegister: [
    422,
    'the file has nobody in it',
    'Upload one with a line for each person below the headings. If you send it with curl, use `--data-binary` to keep the line breaks.',
  ],
  RegisterTooLarge: [
    413,
    'this file is too large',
    'A register can hold up to half a million people and 64 MiB. On the upload page, the limit is 12 MB when ' +
      'zipped. Remove the columns or rows you do not need.',
  ],
  RegisterIncomplete: [400, 'only part of the file arrived', 'Nothing was imported. Upload it again.'],
  NobodyNew: [
    409,
    'this register would change nothing',
    'Everyone on it is or was a member under the same name, and an import does not readmit former members. ' +
      'Check that it is the right file.',
  ],
  NamesakeExists: [
    409,
    'a member or an applicant already has this name',
    'Nobody should have two votes. If this is somebody else, say so and add them again.',
  ],
  ImportUnderWay: [
    409,
    'another import is still in progress',
    'Confirm or reject that one first, or wait for it to finish.',
  ],
  NoSuchImport: [
    409,
    'this import is not waiting for a decision',
    'It may already have been confirmed or rejected. Reload to see where things stand.',
  ],
  OwnImport: [403, 'you have already uploaded or confirmed this register', 'Ask another steward to confirm it.'],
  RegisterBeingEntered: [
    409,
    'members are still being imported from a register',
    'The roll must include all of them, so try again when the import has finished.',
  ],
});
