// Opens any alarm label without a network.
import { serveCopy } from './serve-copy.ts';

serveCopy('alarm');
