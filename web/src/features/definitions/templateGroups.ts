/** The headings of the template gallery. The first template is where one begins a procedure of his own. */
const groups: [title: string, templates: string[]][] = [
  ["通用", ["simple"]],
  ["居民办事", ["report", "subsistence", "relief", "allowance", "lift"]],
  ["议事和自治", ["deliberation", "resolution", "assembly", "matching", "survey"]],
  ["党建", ["membership", "transfer", "major", "appraisal", "conference", "pairing"]],
  ["经费和人员", ["leave", "claim", "expenses", "fund", "recruitment"]],
];

/** Sorts templates under their headings. One that has none stands under the first. */
export function groupTemplates<T extends { template: string }>(templates: T[]) {
  const others = templates.filter((t) => !groups.some(([, names]) => names.includes(t.template)));
  return groups
    .map(([title, names], i) => ({
      title,
      templates: [...names.flatMap((name) => templates.filter((t) => t.template === name)), ...(i === 0 ? others : [])],
    }))
    .filter((group) => group.templates.length > 0);
}
