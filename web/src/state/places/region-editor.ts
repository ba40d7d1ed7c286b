export { editRegions, regionEditor, type RegionEditorTarget } from './settings-sheet';
