package programme

import (
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
)

var flowchart = graph.New(
	graph.Step(Again).Exception().Entry(),
	graph.Wait(procedure.WaitChild, "各社区选举").In(Elections).By("各社区").Maybe(),
	graph.Step(Conclude),
	graph.End(),
)
