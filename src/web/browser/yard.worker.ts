// Opens the yard without a network.
import { serveCopy } from './serve-copy.ts';

serveCopy('yard');
