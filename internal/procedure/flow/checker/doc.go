// Package checker finds the flaws that keep a definition from being published, and warns of likely mistakes.
//
// Begin with [Check]. It first looks at each setting, and then explores every path with sample values that package
// solver finds. It explores with [flow.Walk], as the workflow does, so what was checked is what runs. [CheckLaw] holds
// a copy of a template to the parts that the law has fixed. [Warnings], [Doubts] and [Outdated] block nothing.
package checker
