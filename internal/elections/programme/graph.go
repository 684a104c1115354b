package programme

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show for a programme, which runs the elections of several communities.

var flowchart = graph.New(
	graph.Step(Again).Exception().Entry(),
	graph.Wait(procedure.WaitChild, "各社区选举").In(Elections).By("各社区").Maybe(),
	graph.Step(Conclude),
	graph.End(),
)
