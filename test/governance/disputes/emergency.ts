// A town whose emergency decisions last 30 days, and whose disputes have one judge.
import { LASTING_EMERGENCY } from '../../support/town-with-cast.ts';
import { openHall, type Hall } from '../council/hall.ts';

export async function openHallForEmergencies(): Promise<Hall> {
  const emergency = { ...LASTING_EMERGENCY, effect: { days: 30 }, rollCall: true };
  const disputes = { arbiters: 1, ruling: { days: 7 } };
  const h = await openHall({ emergency, disputes, contest: { close: { days: 2 } } });
  await h.passes({ days: 3 });
  return h;
}

/** Zara ticks six as present, and they decide by four to two. The measure asks for 60 days. */
export async function decidesInEmergency(h: Hall, title: string, measure: object): Promise<string> {
  const text = await h.text('members', { ...measure, until: h.in({ days: 60 }) });
  const proposal = await h.makes(h.mara, 'POST /proposals', { ...text, title });
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  const called = { kind: 'emergency', title: 'Tonight', place: 'The yard', beginsAt: h.in({}), proposals: [proposal] };
  const at = `/sessions/${await h.makes(h.zara, 'POST /sessions', called)}`;
  await h.does(h.zara, `POST ${at}/opening`);
  for (const { id } of h.members.slice(0, 6)) await h.does(h.zara, `PUT ${at}/attendance/${id}`);
  await h.does(h.zara, `POST ${at}/votes`, { proposal });
  await h.passes({});
  await h.votes(proposal, h.members.slice(0, 4));
  await h.votes(proposal, h.members.slice(4, 6), 'no');
  await h.passes({ minutes: 5 });
  return proposal;
}
