import { PUBLIC } from '#community';
import type { Viewer } from '#kernel';

/** Somebody without an account, in a community whose decisions are public. */
export const VISITOR: Viewer = { ...PUBLIC, decisionsArePublic: true };
