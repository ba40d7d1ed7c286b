/** Enlarged to the size of system fonts, so that little moves when it arrives. */
export const TYPEFACE = { family: 'Stage Sans', weight: '200 900', sizeAdjust: '108%' };

/** Adds the essay's typeface to the fonts of the page or of a worker. */
export async function addTypeface(fonts: FontFaceSet, file: ArrayBuffer): Promise<void> {
  const { family, ...descriptors } = TYPEFACE;
  fonts.add(await new FontFace(family, file, descriptors).load());
}
