/** The part of zip.js that reads, with the system's own decompression. `zip.ts` loads it on demand. */
import { configure } from '@zip.js/zip.js/lib/zip-core-custom.js';

configure({
  // The page's security policy forbids the library's workers.
  useWebWorkers: false,
  // Deflate can shrink a file a thousandfold, and browsers unpack a whole chunk at once.
  chunkSize: 16_384,
});

export {
  BlobReader,
  ERR_INVALID_UNCOMPRESSED_SIZE,
  ERR_UNSUPPORTED_COMPRESSION,
  Uint8ArrayReader,
  ZipReader,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
