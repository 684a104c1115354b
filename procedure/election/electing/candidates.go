package electing

// WriteInVetter is an Elector whose write-in winners are vetted before the result is filed.
type WriteInVetter interface {
	// Unvetted returns those of the elected whom nobody has vetted.
	Unvetted(form []byte, elected []string) ([]string, error)
}
