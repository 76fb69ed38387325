// Mara shares an idea, hears what Oren thinks of it, and makes it a proposal.
import { follow, home, openProposal, sees, submit, turnTo } from '../founders.ts';
import { TRUCK, type Group } from './group.ts';

export async function talkFirst({ mara, oren }: Group): Promise<void> {
  await turnTo(mara, 'Decisions');
  await follow(mara, 'Share an idea');
  await mara.getByLabel('Title').fill(TRUCK);
  await mara.getByLabel('What is your idea?').fill('Ours drops its load. A new one costs about £850.');
  await submit(mara, 'Share it');
  await sees(mara, 'Idea from Mara');

  await openProposal(oren, TRUCK);
  await oren.getByLabel('Your comment').fill('Get one with a brake.');
  await submit(oren, 'Comment');

  await home(mara);
  await sees(mara, '1 recent comment on your idea');
  await follow(mara, TRUCK);
  await follow(mara, 'Make it a proposal');
  await submit(mara, 'Submit it as it stands');
  await sees(mara, 'Waiting for a steward');
  await sees(mara, 'Get one with a brake.');
}
