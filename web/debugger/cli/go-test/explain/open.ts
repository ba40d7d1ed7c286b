/** `test --open`: serves one recorded test with the page. `panels/recorded-test/open.ts` is the other side. */
import { randomBytes } from 'node:crypto';
import { TEST_RUNS } from '../../../formats/recorded-test';
import { warn } from '../../../../cli/output';
import { filesIn, openInBrowser, serveSite } from '../../../../cli/site';

export interface SiteValues {
  port?: string | undefined;
  'no-open'?: boolean | undefined;
}

/** The server keeps the process alive until Ctrl+C. */
export async function serveRun(file: string, values: SiteValues): Promise<void> {
  // The file has the student's solution, which other users of this machine and other sites must not get.
  const secret = randomBytes(16).toString('hex');
  const files = filesIn(new URL('.', import.meta.url));
  const site = await serveSite((request, response) => {
    if (request.url !== `/${TEST_RUNS}${secret}`) files(request, response);
    else
      response
        .writeHead(200, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' })
        .end(file);
  }, values.port);
  const address = `${site}#test.${secret}`;
  // Standard output may hold the JSON.
  warn(`The run is at ${address}\nPress Ctrl+C to stop.`);
  if (!values['no-open']) openInBrowser(address);
}
