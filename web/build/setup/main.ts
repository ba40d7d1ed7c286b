/** xtask runs this with `FOLDER TOOL [VERSION]`, and reads the program's path from the output. */
import { Browser } from '@puppeteer/browsers';
import { downloadBrowser, downloadGo } from './download.ts';

function download([folder = '', tool, version]: string[]): Promise<string> {
  const from = (variable: string) => ({ folder, mirror: process.env[variable] });
  if (tool === 'go' && version !== undefined) return downloadGo(version, from('GO_MIRROR'));
  if (tool === 'chrome') return downloadBrowser(Browser.CHROME, version, from('CHROME_MIRROR'));
  if (tool === 'chromedriver') return downloadBrowser(Browser.CHROMEDRIVER, version, from('CHROME_MIRROR'));
  if (tool === 'firefox') return downloadBrowser(Browser.FIREFOX, version, from('FIREFOX_MIRROR'));
  throw new Error('usage: FOLDER go|chrome|chromedriver|firefox [VERSION]');
}

try {
  process.stdout.write(await download(process.argv.slice(2)));
} catch (error) {
  process.stderr.write(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
