package record

// Staffing is what is changed of units, accounts and posts in one step: all of it, or nothing.
type Staffing struct {
	Units  []Unit            // new ones, parents first
	Users  []User            // new ones
	Hashes map[string]string // of their passwords, by login
	Posts  []Post            // new ones
	Ends   map[string]string // the last days of posts, by their ids
}
