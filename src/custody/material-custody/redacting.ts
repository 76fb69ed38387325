// Outside parties get amounts. Our notes, sources and places are for members and auditors, and for whoever typed them.
import { maySee, readsCommunity, type Viewer } from '#kernel';

interface Placed {
  readonly custodian: string;
  readonly location: string;
  readonly place: string | null;
}

/** A holder reads their own place. */
export const redactPlace = <Row extends Placed>(viewer: Viewer, row: Row): Row =>
  maySee(viewer, ['community', { party: row.custodian }]) ? row : { ...row, location: '', place: null };

export const readsNotesOf = (viewer: Viewer, author: string | null | undefined): boolean =>
  readsCommunity(viewer) || (viewer.person !== undefined && viewer.person === author);
