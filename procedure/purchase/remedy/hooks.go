package remedy

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns what the purchases feature asks about 询问, 质疑 and 投诉.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{Reads: r}
	return purchasing.Hooks{
		NoticeDuties: i.NoticeDuties,
		Dossier:      i.Dossier,
	}
}
