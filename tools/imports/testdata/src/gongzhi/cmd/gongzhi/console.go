package main

import _ "gongzhi/web"
