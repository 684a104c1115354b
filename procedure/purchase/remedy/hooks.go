package remedy

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns the functions with which the purchases feature reads the notice duties and documents of
// 询问, 质疑 and 投诉.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{Reads: r}
	return purchasing.Hooks{
		NoticeDuties: i.NoticeDuties,
		Dossier:      i.Dossier,
	}
}
