// Texts for checkpoints and proofs.
import { message } from '#messages';

export const proofs = {
  link: 'Check that this record has not been rewritten',
  download: 'Download proof',
  title: 'Key and checkpoint',
  headline: ['Keep a checkpoint,', 'and nobody can rewrite the past unnoticed.'],
  why: 'That includes whoever runs this service.',
  checkpoint: message<{ entries: string }>('Checkpoint at entry {entries}'),
  checkpointIs:
    'This is a signed fingerprint of the whole record up to that entry. It changes if any entry is altered or removed, and it does not reveal what the entries say.',
  save: 'Save checkpoint',
  key: 'The community’s public key',
  keyIs:
    'You need this key to check a checkpoint, a receipt or a case file. It is printed with the minutes of every meeting, so compare it with a paper copy.',
  later: 'Check it later',
  witness:
    'Run this command on another computer, in the folder where you saved the checkpoint. It warns you if the past has changed. Ask somebody independent, such as a neighbouring community, to run it every day.',
  limits: 'Restoring an older backup also sets off the warning. A checkpoint cannot show that an entry is true.',
};
