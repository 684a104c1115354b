package access

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/record"
)

func TestThePresentTitleMakesATopPost(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{"river": {Code: "river", Path: "/river/"}}
	for title, leads := range map[string]bool{
		"主要领导":   true,
		"书记":     true,
		"党工委书记":  true,
		"局党组书记":  true,
		"调研员":    false,
		"副书记":    false,
		"党工委副书记": false,
		"纪工委书记":  false,
		"团工委书记":  false,
		"团委书记":   false,
		"支部书记":   false,
	} {
		renamed := record.Post{Unit: "river", Role: "own.street.书记", Custom: "c1", RoleName: title}
		assert.Equal(t, leads, len(WidenGrant(record.Grant{}, renamed, units).Paths) > 0, title)
		assert.Equal(t, leads, IsLeader(renamed), title)
	}
}
