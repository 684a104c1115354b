package cases

// renamedStages gives today's title of a stage by the title that earlier releases stored with a case.
var renamedStages = map[string]string{"处理询异": "处理异议"}
