package config

import _ "gongzhi/internal/procedure/catalog" // want `it puts families together`
