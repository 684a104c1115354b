package record

// Staffing is an atomic change to units, accounts and posts.
type Staffing struct {
	Units  []Unit            // new ones, parents first
	Users  []User            // new ones
	Hashes map[string]string // the hashes of their passwords, by login
	Custom []CustomPost      // new ones
	Posts  []Post            // new ones
	Ends   map[string]string // the last days of posts, by their ids

	Contacts map[string]Contact // by login; an empty field stays as it is
	Names    map[string]string  // corrected ones, by login

	Placements map[string]Placement // by the id of a post; each holds for all duties of its appointment
	Changed    []CustomPost         // existing ones, each with the version that was read
}
