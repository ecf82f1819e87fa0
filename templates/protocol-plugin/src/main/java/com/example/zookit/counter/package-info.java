/** An atomic increment as an operation of the client protocol. */
package com.example.zookit.counter;
