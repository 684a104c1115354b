package notices_test

import (
	"testing"

	"gongzhi/test/sim"
	"gongzhi/test/sim/models"
)

func TestMain(m *testing.M) { sim.Main(m, models.All()) }
