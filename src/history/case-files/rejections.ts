// Size limits for case files, and the reasons why one cannot be created or fails verification.
import { defineRejections } from '#kernel';

export const MAX_ENTRIES = 20_000;
/** In bytes. */
export const MAX_FILE_BYTES = 32 * 1024 * 1024;
/** JSON values in the block: four for each entry, and the hashes between entries. A file has room for 700,000 hashes. */
export const MAX_VALUES_IN_BLOCK = 800_000;
/** JSON values in all entries together. A real value takes more than 20 bytes of the file, on average. */
export const MAX_VALUES_IN_ENTRIES = 1_600_000;

export const caseFileRejections = defineRejections({
  TooMuchForOneFile: [
    422,
    'this history is too long for one case file',
    'An auditor can check it from a backup of the whole record.',
  ],
  NamesForPartiesOnly: [
    403,
    'only the parties and judges of a dispute can include names and statements in its case file',
    'Download the file without them, or ask a party for a copy.',
  ],
  NotAPublicKey: [
    422,
    'this is not a public key, or it has a typing mistake',
    'Copy all of it, starting with `biolithic/`.',
  ],
  NotACaseFile: [
    422,
    'this is not a case file that this version can read',
    'Choose the file exactly as it was downloaded.',
  ],
  FileIsAProof: [
    422,
    'this is the proof of one entry in the record, which this page does not check',
    'Check it on a computer with Biolithic: `biolithic verify proof FILE --key KEY`.',
  ],
  FileIsAReport: [
    422,
    'this is a report, or a part of one, which this page does not check',
    'Check the whole zip on a computer with Biolithic: `biolithic verify documentary FILE --key KEY`.',
  ],
  FileIsAReceipt: [
    422,
    'this is a receipt, which has a page of its own',
    'Check it at `/receipts` on the site of the community that issued it.',
  ],
  FileIsACheckpoint: [
    422,
    'this is a checkpoint of a community’s record, which this page does not check',
    'Compare it with the record on a computer with Biolithic: `biolithic witness URL --key KEY --keep FILE`.',
  ],
  CaseFileTooLarge: [413, 'this file is larger than any case file', 'Choose the file exactly as it was downloaded.'],
  CaseFileCut: [
    422,
    'the signature at the end of the file is missing or damaged',
    'The file was cut short, or saved again by a browser or email program. Ask for the original download.',
  ],
  CaseFileOtherKey: [
    422,
    'the file was not signed with this key',
    'Check that the key belongs to the community that the file comes from.',
  ],
  CaseFileChanged: [
    422,
    'the file was changed after it was signed',
    'Do not rely on it. Ask for the original download.',
  ],
  CaseFileNotInHistory: [
    422,
    'the file is signed, but its entries do not match the signed history',
    'Keep the file and show it to the community’s auditors: their service signed it.',
  ],
  CaseFileWrongEvidence: [
    422,
    'the file is signed, but its evidence is not what its entries refer to',
    'Keep the file and show it to the community’s auditors: their service signed it.',
  ],
  CaseFileContradicts: [
    422,
    'the file is signed, but its entries do not give the outcome that it states',
    'An entry is missing, or the outcome is wrong. Keep the file and show it to the community’s auditors.',
  ],
});
