package caserun

import "gongzhi/workflows/gate"

func UsesNewPath(id gate.ID) bool { return id.IsNewInHistory() }
