package remedy

import "gongzhi/internal/purchases"

// Hooks returns the functions with which the purchases module reads the documents of suppliers' inquiries,
// challenges and complaints, and which of their notices the law requires.
func Hooks(r purchases.Reads) purchases.Hooks {
	i := intake{Reads: r}
	return purchases.Hooks{
		NoticeDuties: i.NoticeDuties,
		Dossier:      i.Dossier,
	}
}
